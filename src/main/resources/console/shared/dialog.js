import { html } from "lit";
import { ref } from "lit/directives/ref.js";

const open = (element) => queueMicrotask(() => element?.isConnected && element.showModal());

/** A modal dialog, open while it is rendered. `onClose` must stop rendering it. */
export const dialog = (title, content, onClose) =>
  html`<dialog ${ref(open)} aria-label=${title} @close=${onClose}>
    <h2>${title}</h2>
    ${content}
  </dialog>`;

/** Closes the dialog around an event's target. The focus returns to where it was before. */
export const closeDialog = (event) => event.target.closest("dialog").close();
