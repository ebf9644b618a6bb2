import { html } from "lit";
import { may, session } from "../shared/session.js";
import { View } from "../shared/view.js";
import { propose } from "./command-dialog.js";
import { DECOMMISSION, PREPARE_STOP, RECOMMISSION } from "./commands.js";

const BY_STATUS = { active: DECOMMISSION, leaving: RECOMMISSION };

/** Buttons for the admin commands that suit a `member` of `/v1/cluster`. Only an operator gets them. */
class MemberCommands extends View {
  static properties = { member: { attribute: false } };

  constructor() {
    super();
    session.watch(this);
  }

  render() {
    const change = BY_STATUS[this.member.status];
    if (!change || !may("operator")) return null;
    return [
      this.member.state === "alive" ? this.#button(PREPARE_STOP) : null,
      this.#button(change),
    ];
  }

  #button(command) {
    return html`<button
      class="quiet small"
      aria-haspopup="dialog"
      aria-label="${command.title} ${this.member.name}"
      @click=${() => propose(command, this.member)}
    >
      ${command.title}
    </button>`;
  }
}

customElements.define("member-commands", MemberCommands);
