import { html } from "lit";
import { live } from "lit/directives/live.js";
import { bytes } from "../shared/format.js";
import { notice } from "../shared/parts.js";
import { View } from "../shared/view.js";
import { isJson } from "./bytes.js";
import { kindOf, rowsOf } from "./collection.js";
import { conflictView } from "./conflict.js";
import { expiryField } from "./expiry-field.js";
import { keyName, splitForInput } from "./names.js";
import { hasExpired, read, save } from "./store.js";

const COMMON_TYPES = ["text/plain", "application/json", "application/octet-stream"];
/** Protects the tab's memory. The node has its own limit, and names it when it refuses. */
const MAX_FILE_BYTES = 16 * 1024 * 1024;

/**
 * The form for a `draft`; with `naming` it also asks for the key. `stored` is the key's value now,
 * if that is known. It ends with the event "written" or "discarded".
 */
class KeyEditor extends View {
  static properties = {
    draft: {},
    naming: { type: Boolean },
    stored: {},
    conflict: { state: true },
    error: { state: true },
    busy: { state: true },
    /** A name that ends like a folder, about which the user has been asked. */
    questioned: { state: true },
  };

  /** Ends the wait for the running save. */
  #saving;
  #countdown;

  connectedCallback() {
    super.connectedCallback();
    this.#countdown = setInterval(() => {
      if (this.draft.base?.expires || this.conflict?.theirs?.expires) this.requestUpdate();
    }, 1000);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.#countdown);
  }

  firstUpdated() {
    this.draft.editor = this;
    this.querySelector("textarea")?.setSelectionRange(0, 0);
    this.querySelector("input:not([hidden]), textarea").focus();
  }

  updated(changed) {
    if (changed.has("conflict")) this.querySelector(".key-conflict")?.focus();
  }

  render() {
    const { conflict } = this;
    const draft = this.#toSave();
    const asking = this.questioned === draft.key && !conflict;
    const plain = asking ? "Save with this name" : "Save";
    const verb = !conflict ? plain : conflict.theirs ? "Overwrite theirs" : "Create again";
    return html`<form class="stack" @submit=${this.#save}>
      <fieldset class="stack" ?disabled=${this.busy}>
        ${conflict && html`<div class="stack key-conflict" tabindex="-1">${conflictView(conflict)}</div>`}
        ${this.naming ? this.#keyField() : null} ${this.#valueField()}
        <div class="key-options">
          <label class="field"
            >Media type
            <input
              list="media-types"
              required
              pattern="[ -~]+"
              title="ASCII, such as text/plain"
              .value=${draft.type}
              @input=${({ target }) => this.#set({ chosenType: target.value })}
            />
          </label>
          <datalist id="media-types">
            ${COMMON_TYPES.map((type) => html`<option value=${type}></option>`)}
          </datalist>
          ${expiryField(draft.expiry, this.#keepable(), (expiry) => this.#set({ expiry }))}
        </div>
        ${conflict || this.busy ? null : this.#news()}
        ${asking ? notice("warning", "This name ends with “/”, like a folder. Folders need not be created. Do you want a key with this name?") : null}
        ${this.error && notice("critical", this.error.message)}
      </fieldset>
      <div class="actions">
        <button
          type="button"
          @click=${() => (this.busy ? this.#saving.abort() : this.#end("discarded"))}
        >
          ${this.busy ? "Stop waiting" : draft.touched ? "Discard my edit" : "Cancel"}
        </button>
        <button class=${conflict?.theirs ? "danger" : "primary"} ?disabled=${this.busy}>
          ${this.busy ? "Saving…" : verb}
        </button>
      </div>
    </form>`;
  }

  /** The values whose expiry the user can choose. A deleted value's expiry has gone with it. */
  #keepable() {
    const { conflict, draft } = this;
    return conflict && !conflict.theirs ? {} : { keep: draft.base, theirs: conflict?.theirs };
  }

  #news() {
    const { draft, stored } = this;
    if (stored === undefined || stored?.etag === draft.base?.etag) return null;
    if (draft.wrote(stored)) return notice("info", "Your earlier save has been stored.");
    return notice(
      "warning",
      "This key has changed since you began. Save will show you the difference first.",
    );
  }

  #keyField() {
    const [fixed, rest] = splitForInput(this.draft.key);
    const rename = ({ target }) => {
      this.conflict = null;
      this.#set({ key: fixed + target.value });
    };
    return html`<label class="field"
      >Key ${fixed && keyName(fixed)}
      <input
        class="mono"
        placeholder="folder/name"
        autocapitalize="off"
        spellcheck="false"
        ?required=${!fixed}
        .value=${rest}
        @input=${rename}
      />
    </label>`;
  }

  #valueField() {
    const { draft } = this;
    const choice = (form, name) =>
      html`<button
        type="button"
        aria-pressed=${draft.form === form}
        @click=${() => this.#attempt(() => draft.switchTo(form))}
      >
        ${name}
      </button>`;
    return html`<div class="field">
      <div class="list-head">
        <div class="segmented" role="group" aria-label="Edit as" ?hidden=${draft.form === "file"}>
          ${choice("text", "Text")}${choice("hex", "Hex")}
        </div>
        <button
          type="button"
          class="small"
          @click=${() => this.querySelector("[type=file]").click()}
        >
          Upload a file…
        </button>
        <input
          type="file"
          hidden
          @change=${({ target }) => this.#attempt(() => this.#upload(target))}
        />
      </div>
      ${
        draft.form === "file"
          ? html`<value-view .bytes=${draft.bytes()}></value-view>`
          : html`<textarea
              aria-label="Value"
              rows=${this.conflict ? 6 : 12}
              autocapitalize="off"
              spellcheck="false"
              .value=${live(draft.text)}
              @input=${({ target }) => this.#set({ text: target.value })}
            ></textarea>`
      }
      <small class="muted">${remarks(draft)}</small>
    </div>`;
  }

  #set(fields) {
    Object.assign(this.draft, fields, { touched: true });
    this.requestUpdate();
  }

  /** A file gives its name and media type only where there is none yet. */
  async #upload(input) {
    const { draft } = this;
    const [file] = input.files;
    input.value = "";
    if (file.size > MAX_FILE_BYTES)
      throw new Error(`${file.name} has ${bytes(file.size)}, which is too large for a value.`);
    draft.load(new Uint8Array(await file.arrayBuffer()));
    if (!draft.base) draft.chosenType ??= file.type || "application/octet-stream";
    const unnamed = this.naming && !this.conflict && /(^|\/)$/.test(draft.key);
    this.#set({ key: unnamed ? draft.key + file.name : draft.key });
  }

  /** Only the version that a conflict shows may be replaced in place of the draft's base. */
  #toSave() {
    return this.conflict ? this.draft.over(this.conflict.theirs) : this.draft;
  }

  async #save(event) {
    event.preventDefault();
    if (this.naming && this.draft.key.endsWith("/") && this.questioned !== this.draft.key) {
      this.questioned = this.draft.key;
      return;
    }
    const focused = document.activeElement;
    this.#saving = new AbortController();
    this.busy = true;
    await this.#attempt(() => this.#write(this.conflict?.theirs));
    this.busy = false;
    await this.updateComplete;
    // The form lost the focus while it was disabled.
    if (this.error && document.activeElement === document.body) focused.focus();
  }

  /** @param seen the value to replace in place of the draft's base; null for none */
  async #write(seen) {
    const draft = seen === undefined ? this.draft : this.draft.over(seen);
    if (seen && draft.expiry === "keep" && hasExpired(draft.base))
      throw new Error("The expiry of the value that you edited has passed. Choose another one.");
    const kind = kindOf(draft.type);
    // This throws if Redis clients could not read the collection.
    if (kind) rowsOf(kind, draft.bytes());
    const sending = { key: draft.key, type: draft.type, bytes: draft.bytes() };
    draft.sent.add(sending);
    try {
      await save(draft, this.#saving.signal);
      // If the user has come back to the draft meanwhile, it may have new text, and stays open.
      if (this.draft.editor === this) this.#end("written");
    } catch (error) {
      if (error.status !== 412) throw error;
      draft.sent.delete(sending);
      const theirs = await read(draft.key, null, this.#saving.signal);
      if (this.draft.editor !== this) return;
      if (draft.wrote(theirs)) return this.#write(theirs);
      this.busy = false;
      this.conflict = { theirs, mine: draft.bytes(), base: draft.base };
    }
  }

  async #attempt(action) {
    this.error = null;
    try {
      await action();
    } catch (error) {
      this.error = error;
    }
    this.requestUpdate();
  }

  #end(how) {
    this.dispatchEvent(new Event(how, { bubbles: true }));
  }
}

function remarks(draft) {
  if (draft.form === "hex") return "Two hex digits for each byte.";
  const size = bytes(draft.bytes().length);
  if (draft.form === "file") return `${size} that cannot be edited as text. A file can replace it.`;
  return [
    `${size} of UTF-8`,
    draft.crlf && "lines end with CRLF",
    draft.bom && "begins with a byte order mark",
    /[/+]json\b/.test(draft.type) && !isJson(draft.text) && "not valid JSON",
  ]
    .filter(Boolean)
    .join(" · ");
}

customElements.define("key-editor", KeyEditor);
