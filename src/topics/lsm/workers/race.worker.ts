import { exposeService } from '#core/worker-service.ts';
import { RaceService } from './race-service.ts';

exposeService(new RaceService());
