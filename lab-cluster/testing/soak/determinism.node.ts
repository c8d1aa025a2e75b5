// Runs the history of determinism.ts in Node: `node determinism.mjs SEED` prints its hash and length as JSON.
import { historyOf } from './determinism.ts';

process.stdout.write(JSON.stringify(historyOf(Number(process.argv[2] ?? '1'))));
