# Averages of lists of numbers.
def mean(data):
    values = list(data)
    result = sum(values) / len(values)
    return int(result) if result == int(result) and all([isinstance(value, int) for value in values]) else result

def median(data):
    values = sorted(data)
    middle = len(values) // 2
    return values[middle] if len(values) % 2 else (values[middle - 1] + values[middle]) / 2
