# The lab sheet's ring election, with eight members. See docs/deploy/docker.md.
#
#   docker compose -f docker-compose.yml -f docker-compose.ring.yml up --force-recreate
#   docker compose kill p8
#   docker compose --profile ten down
#
# A plain `down` leaves the members from p6 on, but removes their network. That is the reason for --force-recreate.

x-sheet: &sheet
  environment:
    CLUSTER: "1=kmc@kmc:4100,2=mit@mit:4100,3=tapmi@tapmi:4100,4=sols@sols:4100,5=master@master:4100,6=p6@p6:4100,7=p7@p7:4100,8=p8@p8:4100,101=mobile:device@mobile:4100,102=laptop:device@laptop:4100,103=ledger:ledger@ledger:4100"
    ELECTION: ring
    MODE: classic
    # On the sheet, only process 5 notices the crash. So no election starts by itself.
    ELECTION_BEGINS: manual
    ELECTION_OK_MIN_MS: "640"
    MUTEX: "off"
    # Each start begins in term 1. With shared state, the ledger would take the default cluster's next tokens for stale ones.
    STATE_DIR: /var/lib/lockstep/ring

services:
  key: *sheet
  kmc: *sheet
  mit: *sheet
  tapmi: *sheet
  sols: *sheet
  master: *sheet
  # Without its profiles, a service always starts.
  p6: {<<: *sheet, profiles: !reset []}
  p7: {<<: *sheet, profiles: !reset []}
  p8: {<<: *sheet, profiles: !reset []}
  # This removes the two containers that the Bully election may have left.
  p9: {profiles: !reset [], deploy: {replicas: 0}}
  p10: {profiles: !reset [], deploy: {replicas: 0}}
  mobile: *sheet
  laptop: *sheet
  ledger: *sheet
  console: *sheet
