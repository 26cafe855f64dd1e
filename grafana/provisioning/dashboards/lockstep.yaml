apiVersion: 1
providers:
  - name: lockstep
    type: file
    folder: Lockstep
    folderUid: lockstep
    disableDeletion: true
    # `npm run generate` generates the files. Changes made in the browser are not saved.
    allowUiUpdates: false
    options: {path: /etc/lockstep/dashboards}
