// The colours and fonts of the view, all derived from theme variables of VS Code, and a few global rules.
import { addStyles } from './styles.ts';

addStyles(`
*{box-sizing:border-box}
html,body{margin:0;height:100%}
html{overflow:clip}
body{
  --bg:var(--vscode-editor-background);--fg:var(--vscode-foreground);--mute:var(--vscode-descriptionForeground);
  --line:color-mix(in srgb,var(--fg) 14%,var(--bg));
  --quiet:color-mix(in srgb,var(--fg) 34%,var(--bg));
  --tint:color-mix(in srgb,var(--fg) 4%,var(--bg));
  --tint2:color-mix(in srgb,var(--fg) 9%,var(--bg));
  --pressed:color-mix(in srgb,var(--fg) 16%,var(--bg));
  --work:color-mix(in srgb,var(--fg) 46%,var(--bg));
  --outline:color-mix(in srgb,var(--fg) 20%,var(--bg));
  --acc:var(--vscode-charts-blue);--acct:var(--vscode-textLink-foreground);
  --acc0:color-mix(in srgb,var(--acc) 14%,var(--bg));
  --ok:var(--vscode-charts-green);--warn:var(--vscode-charts-yellow);--bad:var(--vscode-charts-red);
  --past:var(--vscode-charts-purple);
  --past0:color-mix(in srgb,var(--past) 12%,var(--bg));
  --hover:var(--vscode-toolbar-hoverBackground,transparent);
  --mono:var(--vscode-editor-font-family,monospace);--bd:transparent;--focus:1px;--ring:transparent;
  --body:var(--vscode-font-size,13px);--small:max(12px,var(--body) - 1px);
  padding:0;background:var(--bg);color:var(--fg);font:12px/16px var(--vscode-font-family,sans-serif);overflow:clip;
  -webkit-font-smoothing:antialiased}
body[data-vscode-theme-kind^=vscode-high-contrast]{
  --line:var(--vscode-contrastBorder);
  --quiet:color-mix(in srgb,var(--fg) 62%,var(--bg));--tint:var(--bg);--tint2:var(--bg);--pressed:var(--bg);--work:var(--fg);
  --outline:var(--vscode-contrastBorder);--acc0:var(--bg);--past0:var(--bg);--bd:var(--vscode-contrastBorder);
  --focus:2px;--ring:var(--vscode-contrastActiveBorder,var(--vscode-focusBorder))}
button{font:inherit;color:inherit;background:none;border:0;padding:0;margin:0;cursor:pointer;text-align:inherit}
:focus-visible{outline:var(--focus) solid var(--vscode-focusBorder);outline-offset:1px}
.monospace{font-family:var(--mono);font-size:12px}
.number{font-variant-numeric:tabular-nums}
.muted{color:var(--mute)}
.ellipsis{overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
.heading{font-size:12px;line-height:16px;color:var(--mute);font-weight:600}
.absolute{position:absolute}
.icon{width:16px;height:16px;flex:none;fill:none;stroke:currentColor;stroke-width:1.2;stroke-linecap:round;stroke-linejoin:round;display:block}
.icon.size-14{width:14px;height:14px}
.icon.size-12{width:12px;height:12px}
.icon.bad{color:var(--bad)}
.screen-reader{position:absolute;margin:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
.actions{display:flex;flex-wrap:wrap;gap:8px;align-items:center}
.bar-button{display:flex;align-items:center;justify-content:center;gap:4px;flex:none;min-width:24px;height:26px;border-radius:4px;white-space:nowrap}
.bar-button:hover{background:var(--hover)}
.bar-button.filled{padding:0 8px;background:color-mix(in srgb,var(--fg) 11%,transparent);box-shadow:inset 0 0 0 1px var(--bd)}
.bar-button.filled:hover{background:color-mix(in srgb,var(--fg) 18%,transparent)}
.bar-button.filled.primary{padding:0 12px;background:var(--vscode-button-background);color:var(--vscode-button-foreground)}
.bar-button:disabled{opacity:.4;cursor:default}
.grow{flex:1 1 auto;min-width:0}
.link{color:var(--acct);min-height:24px;min-width:24px}
.link:hover{text-decoration:underline}
`);
