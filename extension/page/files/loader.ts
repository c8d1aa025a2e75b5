// The only script that the page's HTML contains. It unpacks the styles and the program, or says why it cannot.
import { scriptUrl, shippedFiles } from './shipped-files.ts';

async function load(): Promise<void> {
  if (!CSS.supports('color', 'light-dark(red, red)'))
    throw new Error('This browser is too old. The page needs Chrome or Edge 123, Firefox 120 or Safari 17.5.');
  const [styles, src] = await Promise.all([shippedFiles().read('page/main.css'), scriptUrl('page/main.js')]);
  document.head.append(
    Object.assign(document.createElement('style'), { textContent: new TextDecoder().decode(styles) }),
    Object.assign(document.createElement('script'), { src }),
  );
}

load().catch((error: Error) => {
  const message = Object.assign(document.createElement('p'), { textContent: error.message });
  message.setAttribute('role', 'alert');
  message.style.cssText = 'margin: 2em; font: 18px system-ui';
  document.body.replaceChildren(message);
});
