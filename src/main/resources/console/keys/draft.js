import { compare, fromEditable, fromHex, toEditable, toHex } from "./bytes.js";

/** More bytes than this make a text area of hex digits too slow to type in. */
const MAX_HEX_BYTES = 65_536;

/** The open edits by key, "" for a new key. They outlive a visit to another key or page. */
export const drafts = new Map();

let owner;

/** Drops the drafts of any other user. One whose token expired gets them back with a new one. */
export function keepDraftsOf(user) {
  if (user !== owner) drafts.clear();
  owner = user;
}

addEventListener("beforeunload", (event) => {
  if ([...drafts.values()].some((draft) => draft.touched)) event.preventDefault();
});

/** A value that is being edited. What the user does not change stays as it is stored. */
export class Draft {
  /** @type {"text"|"hex"|"file"} how the bytes are entered; a "file" can only be replaced */
  form;
  /** What the text area holds. */
  text = "";
  /** The media type that the user chose; null keeps it. */
  chosenType = null;
  /** "keep", "other" (that of the value in a conflict), "never", or a time to live such as "90s". */
  expiry = "keep";
  touched = false;
  /** The bytes as they were stored or uploaded. */
  loaded;
  /** The form that has shown it last. */
  editor;
  /** The `key`, `type` and `bytes` of each save that may have taken effect. */
  sent = new Set();

  /**
   * @param {string} key
   * @param {import("./store.js").Value|null} base the value to replace; null to create one
   */
  constructor(key, base) {
    this.key = key;
    this.base = base;
    this.load(base?.bytes ?? new Uint8Array());
  }

  get type() {
    return this.chosenType ?? this.base?.type ?? "text/plain";
  }

  /**
   * The same edit in place of another value, or of none, with the type and the expiry that the
   * form has shown.
   */
  over(other) {
    const base = other && { ...other, expires: (this.expiry === "other" ? other : this.base)?.expires };
    return Object.assign(new Draft(this.key, null), this, { base, chosenType: this.type });
  }

  /** Whether a stored value comes from an earlier save of this draft, and so is no conflict. */
  wrote(value) {
    return [...this.sent].some(
      ({ key, type, bytes }) =>
        key === this.key && type === value?.type && compare(bytes, value.bytes) === 0,
    );
  }

  /** What would be saved. Throws an error if the hex is malformed. */
  bytes() {
    if (this.form === "file") return this.loaded;
    return this.form === "hex" ? fromHex(this.text) : fromEditable(this);
  }

  /** Replaces the content, in the most readable form that keeps each byte. */
  load(bytes) {
    this.loaded = bytes;
    Object.assign(this, inForm("text", bytes) ?? inForm("hex", bytes) ?? { form: "file" });
  }

  /** Shows the same bytes as "text" or "hex". Throws an error if that cannot be done. */
  switchTo(form) {
    const content = inForm(form, this.bytes());
    if (content) Object.assign(this, content);
    else if (form === "hex") throw new Error("Only values of up to 64 KiB can be edited as hex.");
    else throw new Error("This value is binary or has unusual line ends. As text it would change.");
  }
}

function inForm(form, bytes) {
  if (form === "hex") return bytes.length > MAX_HEX_BYTES ? null : { form, text: toHex(bytes) };
  const editable = toEditable(bytes);
  return editable && { form, ...editable };
}
