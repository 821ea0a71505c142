<script setup lang="ts">
import { afterPageLoads } from '../../api/pageLoad'
import { prefetchDay } from '../prefetch'
import { loadStoredLists } from './day/lists'
import { useTasks } from './day/tasks'

// The number of things that a grid worker has to do today, on her tab.

const { today } = useTasks()
void loadStoredLists()
  .then(afterPageLoads)
  .then(() => prefetchDay(true))
  .then(loadStoredLists)
</script>

<template>
  <span v-if="today.length">{{ today.length }}</span>
</template>
