// The page object for the scenario editor, and a helper that runs `raftplay verify`.

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BINARY } from './server.js'

/** @import { AppPage } from './app-page.js' */

export class ScenarioEditor {
  /** @param {AppPage} app */
  constructor(app) {
    this.app = app
    this.page = app.page
    this.textarea = app.page.getByLabel('Scenario YAML')
    this.steps = app.page.locator('.outline-step')
  }

  /** @param {string|RegExp} status  the status text to wait for */
  async waitForStatus(status) {
    // The editor keeps the status of the previous text until it has checked the new one.
    await this.page.waitForFunction(() => {
      const editor = /** @type {any} */ (document.querySelector('rp-editor'))
      return editor?.scenarioText?.checking === false
    })
    await this.page.locator('.editor-bar').getByRole('status').getByText(status).waitFor()
  }

  async showYaml() {
    await this.app.button('YAML').click()
    await this.textarea.waitFor()
  }

  async showOutline() {
    await this.app.button('Outline').click()
    await this.page.getByLabel('Title', { exact: true }).waitFor()
  }

  /** Starts a new section at the selected step and types its title. @param {string} title */
  async startSection(title) {
    await this.app.button('Start a section here').click()
    await this.app.eventually(async () =>
      assert.equal(await this.page.evaluate(() => /** @type {any} */ (document.activeElement).value), 'New section'),
    )
    await this.page.keyboard.type(title)
  }

  /** @param {string} label */
  field(label) {
    return this.page.getByLabel(label, { exact: true })
  }

  /** Returns the menu with the given label. @param {string} name */
  menu(name) {
    return this.page.getByRole('combobox', { name, exact: true })
  }

  /** Returns a button that adds an item. @param {string} name @param {string} [where]  As in "after this step". */
  addButton(name, where = 'after this step') {
    return this.page.getByRole('group', { name: `Add ${where}` }).getByRole('button', { name: `+ ${name}` })
  }

  /** Saves the open form, and waits for the outline. */
  async saveForm() {
    await this.app.button('Save').click()
    await this.page.locator('.item-form').waitFor({ state: 'detached' })
  }

  /** Returns the scenario's YAML. */
  text() {
    return this.textarea.inputValue()
  }

  /**
   * Clicks the button with the given name and returns the file that it downloads.
   * @param {string} button
   * @returns {Promise<{name: string, text: string}>}
   */
  async download(button) {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.app.button(button).click()])
    return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') }
  }

  /** Opens a file with the given name and content from the Open menu. @param {string} name @param {string} text */
  async openFile(name, text) {
    await this.app.button('Open').click()
    const [chooser] = await Promise.all([
      this.page.waitForEvent('filechooser'),
      this.app.menuItem('Open a file…').click(),
    ])
    await chooser.setFiles({ name, mimeType: 'text/yaml', buffer: Buffer.from(text) })
  }
}

/**
 * Runs `raftplay verify` on a scenario and its trace table, and returns the exit status and output.
 * @param {string} name
 * @param {string} scenario
 * @param {string} [table]
 */
export async function runVerify(name, scenario, table) {
  const folder = await mkdtemp(join(tmpdir(), 'raftplay-'))
  try {
    const file = join(folder, name)
    await writeFile(file, scenario)
    if (table) await writeFile(file.replace(/\.yaml$/, '.table'), table)
    const tool = spawn(BINARY, ['verify', file])
    let output = ''
    for (const stream of [tool.stdout, tool.stderr]) stream.on('data', text => (output += text))
    const [status] = await once(tool, 'close')
    return { status, output }
  } finally {
    await rm(folder, { recursive: true })
  }
}
