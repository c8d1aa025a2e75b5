// Tests the interpreter against recordings of Python 3.14, and in sessions that only a container can show.
import path from 'node:path';
import { testTranscripts } from '../../testing/transcripts.ts';

/**
 * `py` runs its input as a program. There, `show` prints the value or the exception of each function. `last` keeps the
 * error's line.
 */
const setUp = `cat > show.py <<'EOF'
def show(*functions):
    for function in functions:
        try:
            print(repr(function()))
        except Exception as error:
            print(type(error).__name__ + ':', error)
EOF
export PYTHONUNBUFFERED=1 PYTHONDONTWRITEBYTECODE=1
py() { python3 -c "from show import show
$(cat)"; }
last() { for code; do python3 -c "$(printf "$code")" 2>&1 | tail -1; done; }`;

testTranscripts(path.join(import.meta.dirname, 'testdata/real'), { setUp, isRecorded: true });
testTranscripts(path.join(import.meta.dirname, 'testdata/container.txt'), { setUp });
