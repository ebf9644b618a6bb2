import { html } from "lit";
import { keyed } from "lit/directives/keyed.js";
import { icon } from "../shared/icons.js";
import { empty, notice } from "../shared/parts.js";
import { href, route } from "../shared/route.js";
import { keyGrants, may, session } from "../shared/session.js";
import { View } from "../shared/view.js";
import { Draft, drafts, keepDraftsOf } from "./draft.js";
import "./key-detail.js";
import "./key-editor.js";
import "./key-list.js";
import { folderOf, keyHref, keyName, place } from "./names.js";

/** The list of keys, and beside it the chosen one. A narrow screen shows one of the two. */
class KeysPage extends View {
  #opened = "";

  constructor() {
    super();
    [route, session].forEach((store) => store.watch(this));
    keepDraftsOf(session.value?.name);
  }

  render() {
    const { prefix, after, key, create } = place();
    const start = startOfNewKey(prefix);
    const creating = create && start !== undefined;
    return html`<header class="page-head">
        <div>
          <h1>Keys</h1>
          <p>What the cluster holds, as it changes.</p>
        </div>
        <a
          class="button primary"
          ?hidden=${start === undefined}
          href=${href("keys", { prefix, after, create: "key" })}
          >${icon("plus")}New key</a
        >
      </header>
      ${unsaved(creating ? "" : key || null)}
      <div class="key-panes ${key || creating ? "opened" : ""}" @written=${this.#relist}>
        <key-list class="card stack" .start=${prefix} .behind=${after} .chosen=${key}></key-list>
        <section class="card stack key-pane" aria-label="Chosen key">
          <a class="back" href=${keyHref("")}>${icon("left")}Back to the list</a>
          ${creating ? newKey(start) : chosenKey(key)}
        </section>
      </div>`;
  }

  updated() {
    const { key, create } = place();
    if (this.#opened && !key && !create) this.querySelector("key-list").focusOn(this.#opened);
    this.#opened = key || create;
  }

  #relist() {
    this.querySelector("key-list").refresh();
  }
}

/** The nearest prefix under which the user may write; undefined if there is none. */
function startOfNewKey(prefix) {
  const granted = keyGrants().map((grant) => grant.prefix ?? "");
  return [folderOf(prefix), prefix, ...granted].find((each) => may("writer", each));
}

function chosenKey(key) {
  if (key) return keyed(key, html`<key-detail class="stack" .key=${key}></key-detail>`);
  return empty("No key is chosen", "Choose one from the list to see its value.", "key");
}

function newKey(start) {
  if (!drafts.get("")?.touched && drafts.get("")?.key !== start)
    drafts.set("", new Draft(start, null));
  const draft = drafts.get("");
  const leaveFor = (address) => {
    drafts.delete("");
    if (place().create) location.replace(address);
  };
  const editor = html`<key-editor
    naming
    .draft=${draft}
    @written=${() => leaveFor(href("keys", { key: draft.key }))}
    @discarded=${() => leaveFor(keyHref(""))}
  ></key-editor>`;
  return html`<h2>New key</h2>
    ${keyed(draft, editor)}`;
}

/** Leads back to the edits that are open elsewhere. */
function unsaved(shown) {
  const links = [...drafts.keys()]
    .filter((key) => key !== shown && drafts.get(key).touched)
    .map(
      (key) =>
        html`<a href=${href("keys", key ? { key } : { create: "key" })}
          >${key ? keyName(key) : "a new key"}</a
        >`,
    );
  return links.length ? notice("info", html`<div class="row">Not saved yet: ${links}</div>`) : null;
}

customElements.define("keys-page", KeysPage);
