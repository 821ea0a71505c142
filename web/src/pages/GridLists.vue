<script setup lang="ts">
import ResidentTable from '../desk/lists/ResidentTable.vue'
import { t } from '../desk/lists/words'
import Frame from '../phone/Frame.vue'
import { ownGrids } from '../place/place'

// A grid worker's numbers and lists: the service centre's table in the phone's frame.
</script>

<template>
  <Frame>
    <h1>{{ t.overview }}</h1>
    <ResidentTable :title="t.myGrids" :within="ownGrids()" />
  </Frame>
</template>
