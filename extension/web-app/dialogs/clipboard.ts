// Copies text. A page from plain http or in a frame may lack the clipboard's API; if the older way fails too, the user
// copies by hand.
import { showInputBox } from './input-box.ts';

export const clipboard = {
  async writeText(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      const fill = (event: ClipboardEvent): void => {
        event.clipboardData?.setData('text/plain', text);
        event.preventDefault();
      };
      addEventListener('copy', fill);
      const isCopied = document.execCommand('copy');
      removeEventListener('copy', fill);
      if (!isCopied)
        await showInputBox({
          title: 'Copy this text',
          prompt: 'The browser does not let the page copy it.',
          value: text,
        });
    }
  },
};
