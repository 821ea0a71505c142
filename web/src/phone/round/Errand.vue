<script setup lang="ts">
import { id } from '../../router/router'
import Frame from '../Frame.vue'
import ErrandForm from './ErrandForm.vue'
import TakenErrand from './TakenErrand.vue'

/** 民事代办: somebody authorises the grid worker; papers go out, and come back. */
const opened = id.value
</script>

<template>
  <Frame back="/today">
    <ErrandForm v-if="opened === 'new'" />
    <TakenErrand v-else :id="opened" />
  </Frame>
</template>
