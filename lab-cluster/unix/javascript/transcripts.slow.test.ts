// Tests the interpreter against recordings of Node 24, and in sessions that only a container can show.
import path from 'node:path';
import { testTranscripts } from '../../testing/transcripts.ts';

/**
 * `js` runs its input as a program. There, `show` prints the value or the error of each function. `error` keeps the
 * error's line.
 */
const setUp = `js() { { echo "const log = console.log;
const show = (...all) => all.forEach((act) => { try { log(act()) } catch (error) { log(error.name + ':', error.message) } });"; cat; } > main.js
node main.js; }
error() { for code; do node -e "$code" 2>&1 | grep -m1 -E '^[A-Za-z]*Error|^node: '; done; }`;

testTranscripts(path.join(import.meta.dirname, 'testdata/real'), { setUp, isRecorded: true });
testTranscripts(path.join(import.meta.dirname, 'testdata/container.txt'), { setUp });
