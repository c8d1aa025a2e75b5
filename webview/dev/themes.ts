// Gives a development page one of VS Code's default themes, also with unusually wide fonts.
import { defaultTheme } from '../theme/default-themes.ts';

/** The widest fonts that many computers have. */
const wideFonts = { '--vscode-font-family': '"DejaVu Sans"', '--vscode-editor-font-family': '"DejaVu Sans Mono"' };

/** `stretch` makes the letters of the UI font larger, so that the view can be tested with wide fonts. */
export async function applyTheme(name: string, stretch: number, wide: boolean): Promise<void> {
  const { kind, properties } = defaultTheme(name);
  document.body.className = kind;
  document.body.dataset['vscodeThemeKind'] = kind;
  const root = document.documentElement.style;
  root.cssText = '';
  for (const [variable, value] of Object.entries({ ...properties, ...(wide ? wideFonts : {}) })) {
    root.setProperty(variable, value);
  }
  if (stretch > 1) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`@font-face{font-family:Stretched;src:local("DejaVu Sans");size-adjust:${stretch * 100}%}`);
    document.adoptedStyleSheets.push(sheet);
    await document.fonts.load('12px Stretched');
    root.setProperty('--vscode-font-family', 'Stretched');
  }
}
