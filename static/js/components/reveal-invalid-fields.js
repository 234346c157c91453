// Opens the <details> elements around an invalid form field. Otherwise the browser blocks the submission without
// showing a validation message.

document.addEventListener(
  'invalid',
  event => {
    const field = /** @type {HTMLElement} */ (event.target)
    for (let details = field.closest('details'); details; details = details.parentElement?.closest('details') ?? null) {
      details.open = true
    }
  },
  { capture: true }, // The invalid event does not bubble.
)
