// What the rest of the program uses of the table of fields.
import { commentedFile } from './commented-file.ts';
import { ExplainedFiles } from './explained-files.ts';

export const fields = { commentedFile, ExplainedFiles };
