# Shallow and deep copies of objects.
from _missing import missing as _missing

def copy(value):
    is_constant = isinstance(value, type) or type(value).__name__ in ('function', 'datetime', 'date', 'timedelta', 'timezone')
    if hasattr(value, '__dict__') and not is_constant:
        _missing('copies of objects')
    return type(value)(value) if isinstance(value, (list, dict, set, bytearray)) else value

def deepcopy(value):
    if isinstance(value, list):
        return [deepcopy(item) for item in value]
    if isinstance(value, tuple):
        return tuple([deepcopy(item) for item in value])
    if isinstance(value, dict):
        return {key: deepcopy(item) for key, item in value.items()}
    return copy(value)
