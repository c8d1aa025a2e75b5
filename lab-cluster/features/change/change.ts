// The entry of this folder's bundle, which loads for `kubelab try --from`.
import { resultOfChange } from './change-result.ts';
import { changeFindings } from './report/findings.ts';
import { changeJson } from './report/json.ts';
import { changeMarkdown, errorMarkdown } from './report/markdown.ts';
import { changeScreen } from './report/screen.ts';
import { sideWithDependencies } from './side-dependencies.ts';
import { tryChange } from './try-change.ts';
import { touchedBy } from './touched/touched.ts';
import { worstFirst } from './watch/reported.ts';

export const change = {
  touchedBy,
  worstFirst,
  sideWithDependencies,
  tryChange,
  resultOfChange,
  changeScreen,
  changeMarkdown,
  errorMarkdown,
  changeJson,
  changeFindings,
} as const;
