# Facts about the machine and the interpreter.
import os, sys

def node():
    return os.uname().nodename
def system():
    return 'Linux'
def release():
    return os.uname().release
def machine():
    return 'x86_64'
def python_version():
    return sys.version.split()[0]
def platform():
    return 'Linux-' + release() + '-x86_64-with-glibc2.41'
