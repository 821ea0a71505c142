<script setup lang="ts">
import { id } from '../../router/router'
import Frame from '../Frame.vue'
import ErrandDetails from './ErrandDetails.vue'
import ErrandForm from './ErrandForm.vue'

// An errand (民事代办): a resident authorises the grid worker to handle paperwork for them.

const errandId = id.value
</script>

<template>
  <Frame back="/today">
    <ErrandForm v-if="errandId === 'new'" />
    <ErrandDetails v-else :id="errandId" />
  </Frame>
</template>
