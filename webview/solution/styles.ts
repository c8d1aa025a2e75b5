// The styles of a solution. They need only the theme of VS Code, so every page can show one.
import { addStyles } from '../theme/styles.ts';

addStyles(`
.solution{--paper:var(--vscode-editor-background);--ink:var(--vscode-foreground);
  --rule:var(--vscode-contrastBorder,color-mix(in srgb,var(--ink) 14%,var(--paper)));
  min-width:0;margin:0 0 10px;padding:8px 10px;border:1px solid var(--rule);border-radius:6px;
  color:var(--ink);background:color-mix(in srgb,var(--ink) 4%,var(--paper));overflow-wrap:anywhere}
.solution .solution-comment{margin:10px 0 3px;color:color-mix(in srgb,var(--ink) 84%,var(--paper));font-size:1em;white-space:normal}
.solution .solution-comment:first-child{margin-top:0}
.solution pre{margin:0;padding:0;white-space:pre-wrap;font:.93em/1.55 var(--vscode-editor-font-family,monospace);font-variant-ligatures:none}
.solution .solution-commands{padding-left:8px;border-left:2px solid var(--vscode-charts-blue)}
.solution .solution-commands code{display:block;padding:0 0 0 2ch;text-indent:-2ch;font:inherit;color:inherit;background:none;white-space:inherit}
.solution-commands span{display:inline-block;text-indent:0;vertical-align:top}
.solution-diff{margin:5px 0;border:1px solid var(--rule);border-radius:4px;background:var(--paper);overflow:hidden}
.solution-diff pre+pre{border-top:1px dashed color-mix(in srgb,var(--ink) 45%,var(--paper))}
.solution-diff pre>*{display:block;position:relative;padding:1px 6px 1px 9ch;text-indent:-6ch;text-decoration:none}
.solution-diff pre>::before{position:absolute;left:1ch;text-indent:0}
.solution-diff b{font-weight:700}
.solution-diff del{background:color-mix(in srgb,var(--vscode-charts-red) 17%,var(--paper))}
.solution-diff ins{background:color-mix(in srgb,var(--vscode-charts-green) 18%,var(--paper))}
.solution-diff del::before{content:"−";content:"−"/"Remove: "}
.solution-diff ins::before{content:"+";content:"+"/"Add: "}
`);
