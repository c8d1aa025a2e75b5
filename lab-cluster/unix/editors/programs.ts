// The programs that edit files: vi, nano and yq. The build gives them a file of their own, which `load-editors.ts`
// loads on first use.
import { runYq } from '../yq/program.ts';
import { runNano } from './nano/program.ts';
import { runVi } from './vi/program.ts';

export const editors = { runNano, runVi, runYq } as const;
