// The button that an embedded page shows before it loads anything.
import styles from './start-button.css' with { type: 'text' };

/** Shows a button in the outline of the page, and resolves when the reader has clicked it. */
export async function waitForStart(): Promise<void> {
  const loading = document.querySelector('#loading main');
  const create = (tag: string, textContent = ''): HTMLElement =>
    Object.assign(document.createElement(tag), { textContent });
  const button = create('button', 'Start the cluster');
  const start = Object.assign(create('main'), { className: 'start' });
  start.append(
    create('style', styles),
    button,
    create('p', 'A simulated Kubernetes cluster runs here, in your browser. Nothing is saved.'),
  );
  loading?.replaceWith(start);
  await new Promise((resolve) => button.addEventListener('click', resolve));
  start.replaceWith(loading ?? '');
}
