# Prints exceptions with their tracebacks.
from _traceback import print_exc, print_exception
