import { html } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { byName } from "../shared/format.js";
import { loading, notice, prose } from "../shared/parts.js";
import { View } from "../shared/view.js";
import { effect } from "./effect.js";
import { loadPreview } from "./ring.js";

/** Asks what a join or a removal would move. The event `preview` has the answer, or null. */
class PreviewCard extends View {
  static properties = {
    /** The members of the ring. */
    members: { attribute: false },
    joining: { state: true },
    /** The `change` that was asked about, and later its `preview` or `error`. */
    question: { state: true },
  };

  constructor() {
    super();
    this.joining = true;
  }

  get #active() {
    return this.members.filter(({ status }) => status === "active");
  }

  /** A preview holds for the members that it was made with. */
  updated() {
    if (this.question && this.question.basis !== this.#basis) this.#show(null);
  }

  get #basis() {
    return this.#active.map(({ id, zone, weight }) => [id, zone, weight]).join();
  }

  render() {
    return html`<section class="card stack" aria-label="What would move">
      <header>
        <h2>What would move</h2>
        <div class="segmented" role="group" aria-label="Kind of change">
          ${this.#kind("Join", true)}${this.#kind("Removal", false)}
        </div>
      </header>
      <form class="ring-form" @submit=${this.#ask} @input=${() => this.#show(null)}>
        ${this.joining ? this.#joinFields() : this.#leaveField()}
        <button>Preview</button>
      </form>
      <div class="stack" aria-live="polite">${this.#answer()}</div>
    </section>`;
  }

  #kind(title, joining) {
    const choose = () => {
      this.joining = joining;
      this.#show(null);
    };
    return html`<button aria-pressed=${this.joining === joining} @click=${choose}>
      ${title}
    </button>`;
  }

  #joinFields() {
    const last = this.members
      .map(({ name }) => name)
      .sort(byName)
      .at(-1);
    const next = last.replace(/\d*$/, (number) => Number(number || 1) + 1);
    return html`<label class="field">Name <input name="name" required value=${next} /></label>
      <label class="field">Zone <input name="zone" placeholder="none" /></label>
      <label class="field"
        >Weight <input name="weight" type="number" required min="1" max="100" value="1"
      /></label>`;
  }

  #leaveField() {
    const names = this.#active.map(({ name }) => name).sort(byName);
    return html`<label class="field"
      >Member
      <select name="name">
        ${repeat(names, String, (name) => html`<option value=${name}>${name}</option>`)}
      </select></label
    >`;
  }

  #answer() {
    if (!this.question) return html`<p class="muted">A preview changes nothing.</p>`;
    const { change, preview, error } = this.question;
    if (error) return notice("warning", prose(error.message));
    if (!preview) return loading("the preview");
    const end = () => {
      this.querySelector("form button").focus();
      this.#show(null);
    };
    return html`${effect(preview)}
      ${
        change.join &&
        html`<p class="muted">
          A real node draws its own places: it gets about as many partitions, but other ones.
        </p>`
      } <button @click=${end}>Back to the live ring</button>`;
  }

  async #ask(event) {
    event.preventDefault();
    const { name, zone, weight } = Object.fromEntries(new FormData(event.target));
    const change = this.joining
      ? { join: { name, zone, weight: Number(weight) } }
      : { leave: name };
    const question = { change, basis: this.#basis };
    this.#show(question);
    const answer = await loadPreview(change).then(
      (preview) => ({ preview }),
      (error) => ({ error }),
    );
    if (this.question === question) this.#show({ ...question, ...answer });
  }

  #show(question) {
    this.question = question;
    const detail = question?.preview
      ? { ...question.preview, leaver: question.change.leave }
      : null;
    this.dispatchEvent(new CustomEvent("preview", { detail }));
  }
}

customElements.define("preview-card", PreviewCard);
