// The simulated browser window in which tests draw the webview. Lit keeps the document that exists when it loads, so
// tests load this file before Lit (test-sources.mjs). Afterwards the globals are Node's again.
import { Window } from 'happy-dom';

/** @type {unknown} */
export const testWindow = new Window();

// Lit prints each warning once. These say that tests use its development build, and that the view renders again for a
// new level of detail.
Reflect.set(globalThis, 'litIssuedWarnings', new Set(['dev-mode', 'change-in-update']));
const names = ['document', 'HTMLElement', 'customElements'];
for (const name of names) Reflect.set(globalThis, name, Reflect.get(Object(testWindow), name));
await import('lit');
for (const name of names) Reflect.deleteProperty(globalThis, name);
