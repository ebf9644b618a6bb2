import { html } from "lit";
import { cluster } from "../shared/cluster.js";
import { closeDialog, dialog } from "../shared/dialog.js";
import { loading, notice, prose } from "../shared/parts.js";
import { may, session } from "../shared/session.js";
import { View } from "../shared/view.js";
import { send } from "./commands.js";

/**
 * Shows a command's effect, asks for a confirmation, and follows the outcome.
 * The dialog belongs to the document, so it outlasts the member's row in a table.
 */
export function propose(command, member) {
  document.body.append(Object.assign(new CommandDialog(), { command, member }));
}

class CommandDialog extends View {
  static properties = {
    /** Empty at first; then the `effect` (and `sending`), a `failure`, or `takenAt` in ms. */
    step: { state: true },
  };

  constructor() {
    super();
    cluster.watch(this);
    session.watch(this);
  }

  connectedCallback() {
    super.connectedCallback();
    this.#foresee();
  }

  /** The member as it is now. */
  get #current() {
    return cluster.value?.members.find(({ id }) => id === this.member.id);
  }

  updated() {
    if (!may("operator")) this.remove();
    else if (!this.contains(document.activeElement)) this.querySelector("button").focus();
  }

  render() {
    const { sending, failure, takenAt } = this.step;
    const content = html`<div class="stack">${this.#body()}</div>
      <div class="actions">
        <button autofocus @click=${closeDialog}>
          ${sending || failure || takenAt ? "Close" : "Cancel"}</button
        >${this.#action()}
      </div>`;
    return dialog(`${this.command.title}: ${this.member.name}`, content, () => this.remove());
  }

  #body() {
    const { effect, failure, takenAt } = this.step;
    if (!takenAt) return failure ?? effect ?? loading("the effect");
    if (cluster.error)
      return notice("warning", "The command was taken. Now the node does not say how it goes on.");
    return this.command.outcome(this.member, this.#current, (Date.now() - takenAt) / 1000);
  }

  #action() {
    const { effect, sending, failure } = this.step;
    if (failure) return html`<button @click=${this.#foresee}>Check again</button>`;
    if (sending) return html`<span class="muted" role="status">Waiting for the cluster…</span>`;
    const { grave, title } = this.command;
    return (
      effect &&
      html`<button class=${grave ? "danger" : "primary"} @click=${this.#confirm}>${title}</button>`
    );
  }

  async #foresee() {
    this.step = {};
    this.member = this.#current ?? this.member;
    try {
      this.step = { effect: await this.command.foresee(this.member) };
    } catch (error) {
      this.#fail("warning", "This is not possible now.", error);
    }
  }

  async #confirm() {
    this.step = { ...this.step, sending: true };
    try {
      await send(this.command, this.member, { timeout: "25s" });
      const takenAt = Date.now();
      await cluster.refresh();
      this.step = { takenAt };
    } catch (error) {
      const unknown = !error.kind || error.kind === "steward-silent";
      this.#fail(
        "critical",
        unknown ? "The command may or may not have been taken." : "The command was refused.",
        error,
      );
    }
  }

  #fail(level, verdict, error) {
    this.step = {
      failure: notice(
        level,
        html`<strong>${verdict}</strong>
          <p>${prose(error.message)}</p>`,
      ),
    };
  }
}

customElements.define("command-dialog", CommandDialog);
