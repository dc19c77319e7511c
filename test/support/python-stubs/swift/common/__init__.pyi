# Modules without a stub are not checked.
from typing import Any

def __getattr__(name: str) -> Any: ...
