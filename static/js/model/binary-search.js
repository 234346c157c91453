// Binary search over sorted arrays of numbers.

/**
 * Returns the index of the first number greater than `limit` in a sorted array, or the array's length if there is
 * none.
 * @param {number[]} numbers
 * @param {number} limit
 */
export function upperBound(numbers, limit) {
  let low = 0
  let high = numbers.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (numbers[middle] > limit) high = middle
    else low = middle + 1
  }
  return low
}
