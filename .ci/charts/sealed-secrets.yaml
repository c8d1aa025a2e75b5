limit: nothing is decrypted.
