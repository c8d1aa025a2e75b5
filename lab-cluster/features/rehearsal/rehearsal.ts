// The entry of this folder's bundle, which loads with the first rehearsal.
import { rehearse } from './rehearse.ts';
import { remarkLines, reportJson, reportLines } from './report-lines.ts';

export const rehearsal = { rehearse, remarkLines, reportJson, reportLines } as const;
