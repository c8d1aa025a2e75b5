// The entry of this folder's bundle, which loads with the first rehearsal.
import { readApplication } from './callers/read-application.ts';
import { rehearseFiles } from './callers/rehearse-files.ts';
import { rehearse } from './rehearse.ts';
import { junitOfErrors, junitOfReport } from './report-junit.ts';
import { reportJson, reportLines } from './report-lines.ts';

export const rehearsal = { rehearse, rehearseFiles, readApplication, junitOfErrors, junitOfReport, reportJson, reportLines } as const;
