<script setup lang="ts">
import ResidentTable from '../desk/lists/ResidentTable.vue'
import { t } from '../desk/lists/words'
import Frame from '../phone/Frame.vue'
import { ownGrids } from '../place/place'
import { navigate } from '../router/router'
import { hasRole } from '../session/session'

// A grid worker's numbers and lists: the service centre's table in the phone's frame.

// Everybody else counts whole communities, which the register's page does.
const isWorker = hasRole('grid_worker') && !hasRole('clerk')
if (!isWorker) navigate('/people#lists', 'replaceState')
</script>

<template>
  <Frame v-if="isWorker" wide>
    <h1>{{ t.overview }}</h1>
    <ResidentTable :title="t.myGrids" :within="ownGrids()" />
  </Frame>
</template>
