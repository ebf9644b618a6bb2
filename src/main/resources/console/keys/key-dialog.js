import { html } from "lit";
import { closeDialog, dialog } from "../shared/dialog.js";
import { notice } from "../shared/parts.js";
import { View } from "../shared/view.js";
import { expiryField } from "./expiry-field.js";
import { facts } from "./facts.js";
import { keyName } from "./names.js";
import { remove, setExpiry } from "./store.js";

const CHANGED = "Nothing was done, because this key has changed meanwhile. Look at it again first.";

/**
 * Confirms and makes the `change` "delete" or "expiry" of a `key`, if that still has the value
 * `seen`. Its events are "written" and "closed".
 */
class KeyDialog extends View {
  static properties = {
    key: {},
    seen: {},
    change: {},
    expiry: { state: true },
    error: { state: true },
    busy: { state: true },
  };

  constructor() {
    super();
    this.expiry = "1h";
  }

  /** A button loses the focus while it is disabled. */
  updated(changed) {
    if (changed.has("error") && this.error) this.querySelector("select, button").focus();
  }

  render() {
    const deleting = this.change === "delete";
    const refused = this.error?.problem?.outcome === "refused";
    const form = html`<form class="stack" @submit=${this.#confirm}>
      <p>${keyName(this.key)}</p>
      ${facts(this.seen)}
      ${deleting ? html`<p>Its value cannot be brought back.</p>` : expiryField(this.expiry, {}, (expiry) => (this.expiry = expiry))}
      ${this.error && notice("critical", refused ? CHANGED : this.error.message)}
      <div class="actions">
        <button type="button" @click=${closeDialog}>
          ${refused || this.busy ? "Close" : "Cancel"}
        </button>
        <button class=${deleting ? "danger" : "primary"} ?disabled=${this.busy || refused}>
          ${deleting ? "Delete key" : "Set expiry"}
        </button>
      </div>
    </form>`;
    const title = deleting ? "Delete this key?" : "When shall this key expire?";
    return dialog(title, form, () => this.dispatchEvent(new Event("closed")));
  }

  async #confirm(event) {
    event.preventDefault();
    this.busy = true;
    try {
      if (this.change === "delete") await remove(this.key, this.seen);
      else await setExpiry(this.key, this.seen, this.expiry);
      this.querySelector("dialog").close();
      this.dispatchEvent(new Event("written", { bubbles: true }));
    } catch (error) {
      this.error = error;
    }
    this.busy = false;
  }
}

customElements.define("key-dialog", KeyDialog);
