# Prints exceptions with their tracebacks.
from _traceback import format_exc, print_exc, print_exception
