# Lockstep provisions no plugins. Grafana logs an error if this folder is missing, and Git cannot store an empty folder.
apiVersion: 1
