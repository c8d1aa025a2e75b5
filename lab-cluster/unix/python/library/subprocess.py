# Runs other programs and reads their output.
import _process
from _missing import missing as _missing

PIPE, STDOUT, DEVNULL = -1, -2, -3

class SubprocessError(Exception):
    pass

class CalledProcessError(SubprocessError):
    def __init__(self, returncode, cmd, output=None, stderr=None):
        self.returncode, self.cmd, self.output, self.stdout, self.stderr = returncode, cmd, output, output, stderr
        self.args = (returncode, cmd)
    def __str__(self):
        return 'Command %r returned non-zero exit status %d.' % (self.cmd, self.returncode)

class TimeoutExpired(SubprocessError):
    def __init__(self, cmd, timeout):
        self.cmd, self.timeout = cmd, timeout
    def __str__(self):
        return "Command '%s' timed out after %s seconds" % (self.cmd, self.timeout)

class CompletedProcess:
    def __init__(self, args, returncode, stdout, stderr):
        self.args, self.returncode, self.stdout, self.stderr = args, returncode, stdout, stderr
    def check_returncode(self):
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)

def run(args, input=None, capture_output=False, stdout=None, stderr=None, shell=False, cwd=None, env=None, text=False, check=False,
        universal_newlines=False, encoding=None, timeout=None, stdin=None):
    if capture_output:
        stdout = stderr = PIPE
    if any([stream not in (None, PIPE, STDOUT, DEVNULL) for stream in (stdin, stdout, stderr)]):
        _missing('files as streams of a subprocess')
    if input is None and stdin is not None:
        input = ''
    answer = _process.run(args, shell, input.decode() if isinstance(input, bytes) else input, stdout, stderr, cwd, env, timeout)
    if answer is None:
        raise TimeoutExpired(args, timeout)
    is_text = text or universal_newlines or encoding
    output = [None if stream != PIPE else part if is_text else part.encode() for stream, part in zip((stdout, stderr), answer[1:])]
    done = CompletedProcess(args, answer[0], output[0], output[1])
    if check:
        done.check_returncode()
    return done

def call(args, **options):
    return run(args, **options).returncode

def check_call(args, **options):
    run(args, check=True, **options)
    return 0

def check_output(args, **options):
    done = run(args, stdout=PIPE, check=True, **options)
    return done.stdout

def getoutput(cmd):
    return run(cmd, shell=True, stdout=PIPE, stderr=STDOUT, text=True).stdout.rstrip('\n')
