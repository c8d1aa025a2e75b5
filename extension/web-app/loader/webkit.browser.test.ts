// Tests the built web app in WebKit, the engine of Safari. In a page from the disk, its workers may do less than those
// of other browsers.
import { serveSite } from '../../test/web-app/driver.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';
import { ENTER, F1, openWebKit, skipWithoutWebKit } from '../../test/web-app/webkit.ts';

const inLesson = (css: string, text = '') => ({
  frame: 'iframe[data-view="kubelab.lesson"]',
  css: `main[aria-busy=false] ${css}`,
  text,
});

for (const source of ['server', 'disk']) {
  test(`lesson 1 passes in WebKit, with the page from a ${source}`, async () => {
    skipWithoutWebKit();
    const site = await serveSite();
    onTestFinished(() => site.close());
    const tab = await openWebKit(
      source === 'disk' ? site.singleFileUrl : site.url,
      `out/screenshots/webkit/${source}.png`,
    );
    await tab.click({ frame: 'iframe[data-view="kubelab.home"]', css: 'a.button', text: 'Start lesson 1' });
    await tab.until({ css: '.xterm-rows', text: '$' });
    // `explain` loads the worker's only JSON file.
    await tab.type({ css: '.xterm textarea' }, `kubectl get nodes; kubectl explain pod.spec.hostname${ENTER}`);
    await tab.until({ css: '.xterm-rows', text: 'Specifies the hostname' });
    await tab.click(inLesson('button', 'Next task'));
    await tab.click(inLesson('button[aria-label^="Run kubectl create"]'));
    await tab.click(inLesson('button', 'Next task'));
    await tab.click(inLesson('label', 'All six run'));
    await tab.click(inLesson('button', 'Submit answer'));
    await tab.click(inLesson('button[aria-label^="Run kubectl scale"]:enabled'));
    await tab.until(inLesson('.banner.passed'));
  });
}

test('the page from a disk saves a session in WebKit, and opens it again', async () => {
  skipWithoutWebKit();
  const site = await serveSite();
  onTestFinished(() => site.close());
  const tab = await openWebKit(`${site.singleFileUrl}#/playground`, 'out/screenshots/webkit/session.png');
  await tab.until({ css: '.xterm-rows', text: '$' });
  await tab.run(uploadLastDownload);
  for (const [command, text] of Object.entries({
    'Save Session': 'session.kubelab',
    'Open a Session': 'matches its recorded hash',
  })) {
    await tab.type({ css: '.xterm textarea' }, F1);
    await tab.type({ css: 'dialog[open] input' }, command + ENTER);
    await tab.until({ css: '.message', text });
  }
});

/** It runs in the page, and stands in for the browser's file dialogs, which WebDriver cannot operate. */
function uploadLastDownload(): void {
  const transfer = new DataTransfer();
  const createUrl = URL.createObjectURL.bind(URL);
  URL.createObjectURL = (blob) => {
    if (blob instanceof Blob && blob.type === 'application/octet-stream')
      transfer.items.add(new File([blob], 'saved.kubelab'));
    return createUrl(blob);
  };
  addEventListener('click', (event) => {
    if (!(event.target instanceof HTMLInputElement) || event.target.type !== 'file') return;
    event.preventDefault();
    event.target.files = transfer.files;
    event.target.dispatchEvent(new Event('change'));
  });
  HTMLAnchorElement.prototype.click = () => undefined;
}
