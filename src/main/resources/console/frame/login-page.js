import { html } from "lit";
import { cluster } from "../shared/cluster.js";
import { notice, prose } from "../shared/parts.js";
import { href, route } from "../shared/route.js";
import { session } from "../shared/session.js";
import { View } from "../shared/view.js";

/** Asks for a token. The address stays, so that a link leads to its page after the login. */
class LoginPage extends View {
  static properties = { problem: { state: true }, busy: { state: true } };

  constructor() {
    super();
    this.problem = session.refusal && `You were logged out. ${session.refusal}`;
  }

  render() {
    return html`<form class="card stack" @submit=${this.#submit}>
        <img src="frame/mark.svg" alt="" />
        <h1>Log in to Trefoil</h1>
        <p class="muted">Your token stays in this tab, until you close it.</p>
        <label class="field"
          >Token
          <input
            type="password"
            autocomplete="current-password"
            required
            pattern=" *[!-~]+ *"
            title="A token is one word of ASCII characters."
        /></label>
        ${this.problem && notice("critical", prose(this.problem))}
        <button class="primary" ?disabled=${this.busy}>Log in</button>
      </form>
      <p class="muted">No token yet? An operator makes one with <code>trefoil token</code>.</p>`;
  }

  firstUpdated() {
    this.querySelector("input").focus();
  }

  async #submit(event) {
    event.preventDefault();
    const input = this.querySelector("input");
    this.problem = null;
    this.busy = true;
    try {
      await session.logIn(input.value.trim());
      if (route.page === "login") location.replace(href(""));
      cluster.refresh();
    } catch (error) {
      this.problem =
        error.status === 401 ? `The token was refused. ${error.message}` : error.message;
      input.focus();
      input.select();
    } finally {
      this.busy = false;
    }
  }
}

customElements.define("login-page", LoginPage);
