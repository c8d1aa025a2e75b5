# Operations on whole files and folders.
import os

def copy(source, target):
    with open(source, 'rb') as file:
        data = file.read()
    path = os.path.join(target, os.path.basename(source)) if os.path.isdir(target) else target
    with open(path, 'wb') as file:
        file.write(data)
    return path

copyfile = copy2 = copy

def rmtree(path, ignore_errors=False):
    if ignore_errors:
        try:
            return rmtree(path)
        except OSError:
            return
    for name in os.listdir(path):
        inner = os.path.join(path, name)
        rmtree(inner) if os.path.isdir(inner) else os.remove(inner)
    os.rmdir(path)

def move(source, target):
    os.rename(source, target)
