// All of helm. The build gives it a file of its own, and `load-helm.ts` loads that file when a chart first needs it.
import { runHelm } from './cli/run-helm.ts';
import { previewChart } from './preview-chart.ts';

export const helm = { runHelm, previewChart } as const;
